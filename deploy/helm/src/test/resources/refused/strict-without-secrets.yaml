# data is not encrypted
strict: true
