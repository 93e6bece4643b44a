# console
options: {console: off}
