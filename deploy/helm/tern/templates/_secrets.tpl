{{/*
Secrets that the chart makes. Each is a hook that is rendered only while the Secret is missing, so that no upgrade,
rollback or uninstall changes or removes it.

Values that a release may lack, after "helm upgrade --reuse-values", are read with a default throughout the chart.
*/}}

{{/* Not empty when Helm can see the cluster. With "helm template" and Argo CD every Secret would seem to be missing. */}}
{{- define "tern.seesCluster" -}}
{{- /* Only a cluster tells of kinds, and only there a list comes back, be it empty. */ -}}
{{- if .Capabilities.APIVersions.Has "v1/Secret" -}}
{{- if lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}yes{{ end -}}
{{- end -}}
{{- end -}}

{{/* An object of the cluster as JSON; nothing when it is not seen. It takes the root, version, kind and name. */}}
{{- define "tern.found" -}}
{{- $root := index . 0 -}}
{{- if $root.Capabilities.APIVersions.Has "v1/Secret" -}}
{{- with lookup (index . 1) (index . 2) $root.Release.Namespace (index . 3) }}{{ toJson . }}{{ end -}}
{{- end -}}
{{- end -}}

{{/* Not empty when it is there: the root, and the end of its name. */}}
{{- define "tern.hasSecret" -}}
{{- $root := index . 0 -}}
{{- if include "tern.found" (list $root "v1" "Secret" (printf "%s-%s" (include "tern.name" $root) (index . 1))) }}yes{{ end -}}
{{- end -}}

{{/* All of one but its content: the root, and the end of its name. */}}
{{- define "tern.keptSecret" -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "tern.name" (index . 0) }}-{{ index . 1 }}
  {{- include "tern.metadata" (index . 0) | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
{{- end -}}

{{/* The Secret with the master key; nothing without one. A release that began without one gets none unasked. */}}
{{- define "tern.masterKeySecret" -}}
{{- $isElsewhere := or (hasKey .Values.options "master-key") (hasKey .Values.secretOptions "master-key") -}}
{{- if (.Values.encryption).secret -}}
{{ .Values.encryption.secret }}
{{- else if dig "makeSecret" true (.Values.encryption | default dict) -}}
{{- if or (include "tern.hasSecret" (list . "master-key")) (and .Release.IsInstall (not $isElsewhere) (include "tern.seesCluster" .)) -}}
{{ include "tern.name" . }}-master-key
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The Secrets that a node cannot start without, by their folders in /etc/tern. */}}
{{- define "tern.nodeSecrets" -}}
{{- with include "tern.masterKeySecret" . }}
master-key: {{ . | quote }}
{{- end }}
{{- with include "tern.nodesTlsSecret" . }}
nodes-tls: {{ . | quote }}
{{- end }}
{{- with include "tern.clientsTlsSecret" . }}
clients-tls: {{ . | quote }}
{{- end }}
{{- end -}}
