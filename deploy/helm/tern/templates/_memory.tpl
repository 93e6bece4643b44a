{{/* A quantity of Kubernetes in MiB; 0 for none. */}}
{{- define "tern.mebibytes" -}}
{{- $text := . | default "0" -}}
{{- $unit := regexFind "[a-zA-Z]*$" $text -}}
{{- $bytes := trimSuffix $unit $text | float64 -}}
{{- range until (get (dict "k" 1 "M" 2 "G" 3 "T" 4 "P" 5 "E" 6) (trunc 1 $unit) | int) -}}
{{- $bytes = mulf $bytes (hasSuffix "i" $unit | ternary 1024 1000) -}}
{{- end -}}
{{ divf $bytes 1048576 (eq $unit "m" | ternary 1000 1) | int64 }}
{{- end -}}

{{/* The heap of a node, as -Xmx takes it. */}}
{{- define "tern.heap" -}}
{{- $limit := include "tern.mebibytes" (.Values.resources.limits).memory -}}
{{- $derived := min (div $limit 2) (sub $limit 2048) 30720 -}}
{{ .Values.heap | default (gt $derived 1024 | ternary (printf "%dm" $derived) "1g") }}
{{- end -}}
