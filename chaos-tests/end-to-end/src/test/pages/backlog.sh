# What the adapter of Prometheus would ask for the autoscaler, and the load generator by itself.
tern serve
tern queue create orders
tern queue send orders tea --count 45
tern queue receive orders --max 5 --visibility 10m

printf '%s\n' 'global: {scrape_interval: 1s}' 'scrape_configs: [{job_name: tern, static_configs: [{targets: ["localhost:9325"]}]}]' >prometheus.yaml
prometheus --config.file=prometheus.yaml --storage.tsdb.path=series --web.listen-address=127.0.0.1:9090 2>/var/log/tern/prometheus.log &
page docs/queues/autoscaling.md
block horizontal-pod-autoscaler-without-keda >rule.yaml
asked() { promtool query instant http://localhost:9090 "$1" | grep -F "$2"; }
eventually asked "$(sed -n "s/.*seriesQuery: '\(.*\)'/\1/p" rule.yaml)" 'queue="orders"'
eventually asked "$(sed -n 's/<<.LabelMatchers>>/queue="orders"/; s/.*metricsQuery: //p' rule.yaml)" '=> 45 @'

page chaos-tests/load/README.md
ln -s "$root/chaos-tests/load/target" .
run parts
says '"errors":0'
