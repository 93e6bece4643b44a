#!/bin/bash
# Drops all packets from and to an address of a pod, also after the pod is gone, until the test cluster is down.
#   cluster.sh run black-hole.sh ADDRESS
set -euo pipefail
[ -n "${TERN_OWN_KUBERNETES:-}" ] || { echo "Use cluster.sh run." >&2 && exit 2; }
address=${1:?the address of a pod}
if [[ $address = *:* ]]; then tool=ip6tables assigned=("$address/64" nodad); else tool=iptables assigned=("$address/16"); fi

# IPv6 needs ICMP for neighbour discovery.
$tool --wait -t mangle -I PREROUTING -s "$address" ! -p ipv6-icmp -j DROP
$tool --wait -t mangle -I POSTROUTING -d "$address" ! -p ipv6-icmp -j DROP

# A namespace keeps answering ARP for the address. Otherwise senders would soon get "no route to host".
name=hole$$
ip netns add $name
ip link add $name master pods up type veth peer name eth0 netns $name
ip -n $name address add "${assigned[@]}" dev eth0
ip -n $name link set eth0 up
