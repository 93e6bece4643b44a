{{/* The options of "tern serve", as environment variables of a node. */}}
{{- define "tern.environment" -}}
- name: POD_NAME
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
- name: TERN_NODE_ID
  value: $(POD_NAME)
- name: TERN_HOST
  value: 0.0.0.0
- name: TERN_DATA
  value: /data
- name: TERN_STOP_NOTICE_SECONDS
  value: {{ .Values.stop.noticeSeconds | quote }}
- name: TERN_STOP_WITHIN_SECONDS
  value: {{ .Values.stop.withinSeconds | quote }}
{{- if not (hasKey .Values.options "cluster-name") }}
- name: TERN_CLUSTER_NAME
  value: {{ .Release.Namespace }}/{{ .Release.Name }}
{{- end }}
{{- include "tern.clusterEnvironment" . }}
{{- include "tern.accessEnvironment" . }}
{{- include "tern.tlsEnvironment" . }}
{{- range $option, $value := .Values.options }}
- name: {{ include "tern.variable" $option }}
  {{- /* Numbers of YAML are floating; large ones would be written as 6.7e+07. */}}
  value: {{ ternary ($value | int64) $value (and (kindIs "float64" $value) (eq (floor $value) (float64 $value))) | toString | quote }}
{{- end }}
{{- range $option, $source := .Values.secretOptions }}
- name: {{ include "tern.variable" $option }}
  {{- if has $option (include "tern.fileOptions" $ | fromYamlArray) }}
  value: /etc/tern/secrets/{{ $option }}
  {{- else }}
  valueFrom:
    secretKeyRef:
      name: {{ $source.secret }}
      key: {{ $source.key }}
  {{- end }}
{{- end }}
{{- end -}}

{{- define "tern.variable" -}}
TERN_{{ . | upper | replace "-" "_" }}
{{- end -}}

{{/* Options whose value is the path of a file. */}}
{{- define "tern.fileOptions" -}}
[signing-key, signing-certificate, delivery-ca, master-key-ca, master-key-credentials-file, master-key-token-file,
  master-key-previous-ca, master-key-previous-credentials-file, master-key-previous-token-file, tier-ca,
  tier-credentials-file, delivery-credentials-file, firehose-schemas]
{{- end -}}

{{/* The secrets that become files, all in one volume; nothing if there are none. */}}
{{- define "tern.secretFiles" -}}
{{- range $option, $source := .Values.secretOptions }}
{{- if has $option (include "tern.fileOptions" $ | fromYamlArray) }}
- secret:
    name: {{ $source.secret }}
    items:
      - key: {{ $source.key }}
        path: {{ $option }}
{{- end }}
{{- end }}
{{- end -}}
