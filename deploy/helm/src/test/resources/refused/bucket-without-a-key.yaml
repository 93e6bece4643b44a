# backup.bucket needs backup.secret
backup: {enabled: true, bucket: "https://s3.example.com/b/tern"}
