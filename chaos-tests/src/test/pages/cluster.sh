# An operator at 10.0.9.1 with three machines behind the printed firewall: a cluster from a list, its
# restart and backup, then a second one from that backup that finds itself by a name.
mount -t tmpfs none /var/lib
mount -t tmpfs none /var/backups
mkdir /var/lib/tern
ip link add switch up type bridge
ip address add 10.0.9.1/16 dev switch
page docs/firewall.md
block an-example >rules.nft
for i in 1 2 3; do
  mkdir n$i
  ip netns add n$i
  ip link add to-n$i up master switch type veth peer name eth0 netns n$i
  ip netns exec n$i sh -ec "ip link set lo up; ip link set eth0 up; ip address add 10.0.$i.5/16 dev eth0; nft -f rules.nft"
  echo "10.0.$i.5 n$i.tern-nodes tern-nodes" >>hosts
done
there() { exec ip netns exec "$terminal" sh -ec 'mount --bind "$0" /var/lib/tern; exec "$@"' "$work/$terminal" "$@"; }
started() { :; }
ready() { for i in 1 2 3; do eventually curl --fail --silent "http://10.0.$i.5:9325/health/ready"; done; }
# like NODE BLOCK: what is printed for n1, on another machine.
like() { terminal=$1 && eval "$(sed "s/id n1/id $1/; s/zone zone-a/zone of-$1/; s/n1\.tern/$1.tern/" "blocks/docs/cluster.md#$2")"; }
restart() { wait "${process[$1]}" && like "$1" a-cluster-by-hand; }
export TERN_ENDPOINT=10.0.1.5:9328,10.0.2.5:9328 TERN_PARTITIONS=1 TERN_STOP_NOTICE_SECONDS=0

page docs/cluster.md
terminal=n1
run a-cluster-by-hand
like n2 a-cluster-by-hand
like n3 a-cluster-by-hand
ready
curl --silent http://10.0.1.5:9326 || echo "curl ends with $?" >output
says 'curl ends with 7'
eventually test -f n1/root-key
source n1/root-key
export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
tern queue create orders
tern queue send orders 'one tea, please'

page docs/restarts.md
run a-rolling-restart
ready
page docs/upgrades.md
run before-any-of-them.2
says knownLogic

page docs/cli.md
stop n1
terminal=n1
run tern-serve.2
ready
run tern-cluster-status tern-cluster-backup tern-cluster-restore
rm -r /var/backups/tern /var/lib/tern/*
page docs/backup.md
run back-up
page docs/cli.md
run tern-cluster-drain
wait "${process[n2]}"
stop n1 n3

rm -r n[123]/*
page docs/backup.md
run restore
mv /var/lib/tern/* n1
for each in n2 n3; do tern cluster restore /var/backups/tern/monday --data $each --node-id $each; done
page docs/cluster.md
terminal=n1
run a-cluster-that-finds-itself
like n2 a-cluster-that-finds-itself
like n3 a-cluster-that-finds-itself
ready
page docs/cli.md
stop n1
terminal=n1
run tern-serve.3
ready
export TERN_ENDPOINT=10.0.2.5:9328
run tern-cluster-remove.2 tern-cluster-add tern-cluster-remove
tern queue receive orders | grep 'one tea, please'
