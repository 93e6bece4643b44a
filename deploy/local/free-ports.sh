#!/usr/bin/env bash
# Prints the first of five ports in a row on which nothing listens: enough for one node. Needs bash 3.2.
free() { ! (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }
for _ in 1 2 3 4 5 6 7 8 9 10; do
  port=$((12000 + RANDOM % 20000))
  for offset in 0 1 2 3 4; do free $((port + offset)) || continue 2; done
  break
done
echo "$port"
