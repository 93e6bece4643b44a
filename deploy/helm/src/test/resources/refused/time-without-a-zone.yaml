# until
restore: {from: /backups/tern, until: "2026-03-01T14:00:00"}
