# For walks with several machines: n1 to n4 at 10.0.1.5 to 10.0.4.5, and their operator at 10.0.9.1.
mount -t tmpfs none /var/lib
mount -t tmpfs none /var/backups
mkdir /var/lib/tern
ip link add switch up type bridge
ip address add 10.0.9.1/16 dev switch
for i in 1 2 3 4; do
  mkdir n$i
  ip netns add n$i
  ip link add to-n$i up master switch type veth peer name eth0 netns n$i
  ip netns exec n$i sh -ec "ip link set lo up; ip link set eth0 up; ip address add 10.0.$i.5/16 dev eth0"
done
there() { exec ip netns exec "$terminal" sh -ec 'mount --bind "$0" /var/lib/tern; exec "$@"' "$work/$terminal" "$@"; }
started() { :; }
ready() { for i in 1 2 3; do eventually curl --fail --silent "http://10.0.$i.5:9325/health/ready"; done; }
# like NODE BLOCK: what is printed for n1, on another machine.
like() { terminal=$1 && eval "$(sed "s/id n1/id $1/; s/zone zone-a/zone of-$1/; s/n1\.tern/$1.tern/" "blocks/docs/operation/cluster.md#$2")"; }
export TERN_ENDPOINT=10.0.1.5:9328,10.0.2.5:9328 TERN_PARTITIONS=1 TERN_STOP_NOTICE_SECONDS=0
