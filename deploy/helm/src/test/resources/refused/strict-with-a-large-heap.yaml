# below the heap of 4g
strict: true
heap: 4g
