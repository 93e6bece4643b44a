# needs backup.claim
restore: {from: /backups/tern}
