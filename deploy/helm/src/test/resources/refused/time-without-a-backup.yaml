# restore.until needs restore.from
restore: {until: "2026-03-01T14:00:00Z"}
