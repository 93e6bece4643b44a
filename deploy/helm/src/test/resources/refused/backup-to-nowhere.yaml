# set either backup.bucket or backup.claim
backup: {enabled: true}
