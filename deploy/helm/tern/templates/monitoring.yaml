{{- if .Values.serviceMonitor.enabled -}}
{{- include "tern.object" (list . "serviceMonitor" "tern.serviceMonitor") }}
{{ end -}}
{{- if .Values.prometheusRule.enabled -}}
{{- include "tern.object" (list . "prometheusRule" "tern.prometheusRule") -}}
{{- end -}}

{{- define "tern.serviceMonitor" -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "tern.name" . }}
  {{- include "tern.metadata" . | nindent 2 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "tern.nodeLabels" . | nindent 6 }}
  endpoints:
    - port: admin
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
      {{- if include "tern.hasRoot" . }}
      basicAuth:
        username: {name: {{ include "tern.rootSecret" . }}, key: metrics-access-key}
        password: {name: {{ include "tern.rootSecret" . }}, key: metrics-secret-key}
      {{- end }}
      {{- if (.Values.tls).admin }}
      scheme: https
      tlsConfig:
        serverName: {{ include "tern.host" . }}
        ca: {secret: {name: {{ include "tern.clientsCaSecret" . }}, key: ca.crt}}
      {{- end }}
{{- end -}}

{{- define "tern.prometheusRule" -}}
{{- $name := include "tern.name" . -}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  {{- include "tern.metadata" . | nindent 2 }}
    {{- with .Values.prometheusRule.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    - name: {{ $name }}
      rules:
        {{- $nodes := printf "namespace=%q,job=%q" .Release.Namespace (printf "%s-nodes" $name) }}
        {{- $console := .Values.prometheusRule.consoleUrl | default "http://localhost:9325/console/" | trimSuffix "/" }}
        {{- $rules := .Files.Get "alerts.yaml" | replace "NODES" $nodes | fromYamlArray }}
        {{- range $rules }}
        {{- $_ := set .annotations "runbook_url" (printf "%s/manual/#/docs/operations?id=%s" $console (lower .alert)) }}
        {{- end }}
        {{- toYaml $rules | nindent 8 }}
{{- end -}}
