{{- if and (include "tern.masterKeySecret" .) (not (.Values.encryption).secret) (not (include "tern.hasSecret" (list . "master-key"))) -}}
{{- include "tern.object" (list . "masterKeySecret" "tern.masterKeyObject") -}}
{{- end -}}

{{- define "tern.masterKeyObject" -}}
{{ include "tern.keptSecret" (list . "master-key") }}
stringData:
  master-key: {{ randBytes 32 | quote }}
{{- end -}}
