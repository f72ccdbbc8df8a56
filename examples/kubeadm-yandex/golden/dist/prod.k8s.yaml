apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/name: etcd-backup
  name: etcd-backup
  namespace: kube-system
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      activeDeadlineSeconds: 3600
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/name: etcd-backup
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /bin/sh
                - -c
                - |
                  set -eu
                  umask 077
                  fail() {
                    echo "etcd-backup: $*" >&2
                    exit 1
                  }
                  # number NAME FILE: a number in an answer of etcd, which writes those of 64 bits as texts.
                  number() {
                    sed -n "s/.*\"$1\":\"\{0,1\}\([0-9][0-9]*\).*/\1/p" "$2" | head -n 1
                  }
                  # known_form MANIFEST: whether this version of the script can read the backup.
                  known_form() {
                    ! grep -q '"version":' "$1" || grep -q '"version":1,' "$1"
                  }
                  # backups: the finished ones, the oldest first. Whatever else is in the folder is not ours.
                  backups() {
                    for folder in "$BACKUPS"/etcd-[0-9]*Z; do
                      if [ -f "$folder/manifest.json" ] && known_form "$folder/manifest.json"; then echo "$folder"; fi
                    done | sort
                  }
                  current=$BACKUPS/etcd-$(cat "$WORK/stamp")
                  # Nothing goes before the new one is proven to be there.
                  (cd "$current" && sha256sum -c SHA256SUMS > /dev/null) || fail "$current is damaged, nothing is pruned"
                  if [ -f "$WORK/before" ]; then
                    fail "the cluster has gone back behind $(cat "$WORK/before"): it was restored, or has lost data." \
                      "$current is stored, nothing is pruned, and the next run ends as usual"
                  fi
                  others=$(backups | grep -vxF "$current" | sort -r) || true
                  kept=1 stuck=''
                  young=$(($(date -u +%s) - KEEP_DAYS * 86400))
                  for folder in $others; do
                    [ ! -f "$folder/keep" ] || continue
                    kept=$((kept + 1))
                    [ "$kept" -gt "$KEEP" ] || continue
                    made=$(number seconds "$folder/manifest.json")
                    [ "$KEEP_DAYS" = 0 ] || [ "${made:-0}" -lt "$young" ] || continue
                    # Renamed first: a half-removed backup must not look like a whole one.
                    if mv "$folder" "$BACKUPS/.incomplete-old-${folder##*/}"; then echo "etcd-backup: pruning $folder"; else stuck="$stuck $folder"; fi
                  done
                  for folder in "$BACKUPS"/.incomplete-old-* $(find "$BACKUPS" -maxdepth 1 -name '.incomplete-[0-9]*' -mmin +1440); do
                    rm -rf "$folder" || stuck="$stuck $folder"
                  done
                  [ -z "$stuck" ] || fail "$current is stored, but these cannot be removed:$stuck"
              env:
                - name: WORK
                  value: /scratch
                - name: BACKUPS
                  value: /backups
                - name: KEEP
                  value: "12"
                - name: KEEP_DAYS
                  value: "0"
              image: docker.io/curlimages/curl:8.14.1
              imagePullPolicy: IfNotPresent
              name: prune
              resources:
                limits:
                  memory: 2Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
                - mountPath: /backups
                  name: backups
          enableServiceLinks: false
          initContainers:
            - command:
                - /bin/sh
                - -c
                - |
                  set -eu
                  umask 077
                  fail() {
                    echo "etcd-backup: $*" >&2
                    exit 1
                  }
                  # number NAME FILE: a number in an answer of etcd, which writes those of 64 bits as texts.
                  number() {
                    sed -n "s/.*\"$1\":\"\{0,1\}\([0-9][0-9]*\).*/\1/p" "$2" | head -n 1
                  }
                  # ask URL PATH BODY FILE SECONDS: the answer of a member.
                  ask() {
                    curl --globoff --silent --show-error --max-time "$5" --cacert "$PKI/ca.crt" --cert "$PKI/healthcheck-client.crt" \
                      --key "$PKI/healthcheck-client.key" --data "$3" --output "$4" "$1$2"
                  }
                  # live PATH BODY FILE: asks the member in ENDPOINT, and ends when it does not answer.
                  live() {
                    ask "$ENDPOINT" "$1" "$2" "$3" 60 || fail "$ENDPOINT does not answer"
                  }
                  # room FOLDER KIB PERCENT: KIB more must leave PERCENT of the disk free.
                  room() {
                    df -Pk "$1" | awk -v need="$2" -v percent="$3" 'NR == 2 { exit !($4 - need >= $2 * percent / 100) }' ||
                      fail "$2 KiB more in $1 would leave less than $3 % of the disk free"
                  }
                  mkdir -p "$WORK/out" "$WORK/tmp"
                  # What a run has left that was ended in the middle. A younger one may still be at work. `prune` reports what cannot be removed.
                  find "$BACKUPS" -maxdepth 1 -name '.incomplete-*' -mmin +1440 -exec rm -rf {} + || true
                  live /v3/maintenance/status '{}' "$WORK/status.json"
                  live /v3/cluster/member/list '{}' "$WORK/members.json"
                  bytes=$(number dbSize "$WORK/status.json")
                  [ -n "$bytes" ] || fail "$ENDPOINT does not say how large its database is: $(cat "$WORK/status.json")"
                  kib=$((bytes / 1024 + 1))
                  room "$BACKUPS" "$kib" "$MIN_FREE"
                  # The snapshot, the restored store with its log, and a copy.
                  room "$WORK" $((3 * kib + 262144)) 0
              env:
                - name: HOST_IP
                  valueFrom:
                    fieldRef:
                      fieldPath: status.hostIP
                - name: WORK
                  value: /scratch
                - name: BACKUPS
                  value: /backups
                - name: PKI
                  value: /pki
                - name: ENDPOINT
                  value: https://$(HOST_IP):2379
                - name: MIN_FREE
                  value: "17"
              image: docker.io/curlimages/curl:8.14.1
              imagePullPolicy: IfNotPresent
              name: prepare
              resources:
                limits:
                  memory: 2Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
                - mountPath: /backups
                  name: backups
                - mountPath: /pki
                  name: pki
                  readOnly: true
            - command:
                - etcdctl
                - --endpoints=https://$(HOST_IP):2379
                - --cacert=/pki/ca.crt
                - --cert=/pki/healthcheck-client.crt
                - --key=/pki/healthcheck-client.key
                - snapshot
                - save
                - /scratch/snapshot.db
              env:
                - name: HOST_IP
                  valueFrom:
                    fieldRef:
                      fieldPath: status.hostIP
              image: registry.k8s.io/etcd:3.6.5-0
              imagePullPolicy: IfNotPresent
              name: save
              resources:
                limits:
                  memory: 2Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
                - mountPath: /pki
                  name: pki
                  readOnly: true
            - command:
                - etcdutl
                - snapshot
                - restore
                - /scratch/snapshot.db
                - --data-dir=/scratch/restored
                - --name=restored
                - --initial-cluster=restored=http://127.0.0.1:2380
                - --initial-advertise-peer-urls=http://127.0.0.1:2380
                - --initial-cluster-token=kvorum-backup
              image: registry.k8s.io/etcd:3.6.5-0
              imagePullPolicy: IfNotPresent
              name: restore
              resources:
                limits:
                  memory: 2Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
            - command:
                - etcd
                - --name=restored
                - --data-dir=/scratch/restored
                - --listen-client-urls=http://127.0.0.1:2379
                - --advertise-client-urls=http://127.0.0.1:2379
                - --listen-peer-urls=http://127.0.0.1:2380
                - --initial-advertise-peer-urls=http://127.0.0.1:2380
                - --initial-cluster=restored=http://127.0.0.1:2380
                - --initial-cluster-state=existing
              image: registry.k8s.io/etcd:3.6.5-0
              imagePullPolicy: IfNotPresent
              name: serve
              resources:
                limits:
                  memory: 2Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
              restartPolicy: Always
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
            - command:
                - /bin/sh
                - -c
                - |
                  set -eu
                  umask 077
                  fail() {
                    echo "etcd-backup: $*" >&2
                    exit 1
                  }
                  # number NAME FILE: a number in an answer of etcd, which writes those of 64 bits as texts.
                  number() {
                    sed -n "s/.*\"$1\":\"\{0,1\}\([0-9][0-9]*\).*/\1/p" "$2" | head -n 1
                  }
                  # ask URL PATH BODY FILE SECONDS: the answer of a member.
                  ask() {
                    curl --globoff --silent --show-error --max-time "$5" --cacert "$PKI/ca.crt" --cert "$PKI/healthcheck-client.crt" \
                      --key "$PKI/healthcheck-client.key" --data "$3" --output "$4" "$1$2"
                  }
                  # live PATH BODY FILE: asks the member in ENDPOINT, and ends when it does not answer.
                  live() {
                    ask "$ENDPOINT" "$1" "$2" "$3" 60 || fail "$ENDPOINT does not answer"
                  }
                  # served: revision and keys of the restored store, once a real etcd serves it.
                  served() {
                    # The certificates are for the network of the host; without it the store is served as plain http.
                    set -- --silent --fail --cacert "$PKI/ca.crt" --cert "$PKI/healthcheck-client.crt" --key "$PKI/healthcheck-client.key"
                    tries=0
                    until curl "$@" --max-time 5 --data '{}' --output "$WORK/served.json" "$RESTORED/v3/maintenance/status"; do
                      tries=$((tries + 1))
                      [ "$tries" -lt 120 ] || fail "the restored store does not answer"
                      sleep 1
                    done
                    curl "$@" --show-error --max-time 60 --output "$WORK/restored.json" \
                      --data '{"key":"AA==","range_end":"AA==","count_only":true}' "$RESTORED/v3/kv/range" ||
                      fail "the restored store cannot be read"
                    revision=$(number revision "$WORK/restored.json")
                    keys=$(number count "$WORK/restored.json")
                    if [ -z "$revision" ] || [ "${keys:-0}" -eq 0 ]; then fail "the restored store is empty"; fi
                  }
                  # known_form MANIFEST: whether this version of the script can read the backup.
                  known_form() {
                    ! grep -q '"version":' "$1" || grep -q '"version":1,' "$1"
                  }
                  # backups: the finished ones, the oldest first. Whatever else is in the folder is not ours.
                  backups() {
                    for folder in "$BACKUPS"/etcd-[0-9]*Z; do
                      if [ -f "$folder/manifest.json" ] && known_form "$folder/manifest.json"; then echo "$folder"; fi
                    done | sort
                  }
                  # find_identity: prints the identity in etcd's data on stdin, if there is one. It reads the words of the namespace's protobuf encoding.
                  find_identity() {
                    LC_ALL=C tr -cs 'a-zA-Z0-9$-' '\n' | grep -x -F -B 2 -A 6 Namespace | awk '
                      before ~ /k8s$/ && last == "v1" && $0 == "Namespace" { start = NR }
                      start && NR <= start + 6 && last == "kube-system" && /^[$][0-9a-f-]+$/ { print substr($0, 2, 36); exit }
                      { before = last; last = $0 }'
                  }
                  # live_identity: prints the identity of the cluster at ENDPOINT. An etcd without a readable namespace is known by its cluster ID.
                  live_identity() {
                    key=$(printf /registry/namespaces/kube-system | base64)
                    live /v3/kv/range '{"key":"'"$key"'","serializable":true}' "$WORK/namespace.json"
                    cluster_id=$(number cluster_id "$WORK/namespace.json")
                    [ -n "$cluster_id" ] || fail "the cluster's identity cannot be read: $(cat "$WORK/namespace.json")"
                    uid=$(sed -n 's/.*"value":"\([^"]*\)".*/\1/p' "$WORK/namespace.json" | base64 -d | find_identity)
                    echo "${uid:-etcd-$cluster_id}"
                  }
                  # write_owner_file FOLDER IDENTITY TIME: the facts are in the file's name, so that one listing of a storage shows them for all copies.
                  write_owner_file() {
                    echo "$2" > "$1/owner_$2_$3_$(echo "$MASTER_ADDRESS" | tr : -)"
                  }
                  bytes=$(wc -c < "$WORK/snapshot.db")
                  # Pages of the database, and the hash behind them. A file without it was not saved by etcd.
                  [ $((bytes % 512)) -eq 32 ] || fail "the snapshot has no hash: $bytes bytes"
                  served
                  before=$(number revision "$WORK/status.json")
                  [ "$revision" -ge "$before" ] || fail "the snapshot is older than this run: revision $revision, the member was at $before"
                  live /v3/kv/range '{"key":"AA==","range_end":"AA==","count_only":true,"serializable":true,"revision":"'"$revision"'"}' \
                    "$WORK/live.json"
                  if grep -q compacted "$WORK/live.json"; then
                    # The restore took longer than the cluster keeps old revisions. The store was served and is not empty.
                    echo "etcd-backup: the keys cannot be compared, revision $revision is compacted" >&2
                    compared=false
                  else
                    [ "$(number count "$WORK/live.json")" = "$keys" ] ||
                      fail "the restored store has $keys keys, the member at revision $revision: $(cat "$WORK/live.json")"
                    compared=true
                  fi
                  cluster=$(number cluster_id "$WORK/status.json")
                  previous=$(backups | tail -n 1)
                  if [ -n "$previous" ] && [ "$(number clusterId "$previous/manifest.json")" = "$cluster" ]; then
                    earlier=$(number revision "$previous/manifest.json")
                    if [ "$revision" -lt "$earlier" ]; then
                      # Restored without a new token, or damaged: a backup is needed in both cases. The last container says it.
                      echo "${previous##*/}" > "$WORK/before"
                      echo "etcd-backup: revision $revision is older than $earlier of $previous" >&2
                    fi
                  fi
                  version=$(sed -n 's/.*"version":"\([0-9.]*\)".*/\1/p' "$WORK/status.json")
                  sum=$(sha256sum "$WORK/snapshot.db")
                  identity=$(live_identity)
                  stamp=$(date -u +%Y%m%dT%H%M%SZ)
                  write_owner_file "$WORK/tmp" "$identity" "$stamp"
                  echo "$stamp" > "$WORK/stamp"
                  {
                    printf '{"version":1,"time":"%s","seconds":%s,' "$stamp" "$(date -u +%s)"
                    printf '"identity":"%s","clusterId":"%s","etcdVersion":"%s",' "$identity" "$cluster" "$version"
                    printf '"revision":"%s","keys":"%s","keysCompared":%s,' "$revision" "$keys" "$compared"
                    if [ -f "$WORK/before" ]; then printf '"wentBackFrom":"%s",' "$(cat "$WORK/before")"; fi
                    printf '"bytes":%s,"sha256":"%s"}\n' "$bytes" "${sum%% *}"
                  } > "$WORK/out/manifest.json"
                  cp "$WORK/members.json" "$WORK/out/members.json"
                  echo "etcd-backup: verified, revision $revision, $keys keys, $bytes bytes"
              env:
                - name: HOST_IP
                  valueFrom:
                    fieldRef:
                      fieldPath: status.hostIP
                - name: WORK
                  value: /scratch
                - name: BACKUPS
                  value: /backups
                - name: PKI
                  value: /pki
                - name: ENDPOINT
                  value: https://$(HOST_IP):2379
                - name: MASTER_ADDRESS
                  value: $(HOST_IP)
                - name: RESTORED
                  value: http://127.0.0.1:2379
              image: docker.io/curlimages/curl:8.14.1
              imagePullPolicy: IfNotPresent
              name: verify
              resources:
                limits:
                  memory: 2Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
                - mountPath: /backups
                  name: backups
                  readOnly: true
                - mountPath: /pki
                  name: pki
                  readOnly: true
            - command:
                - /bin/sh
                - -c
                - |
                  set -eu
                  umask 077
                  fail() {
                    echo "etcd-backup: $*" >&2
                    exit 1
                  }
                  if [ -f "$WORK/out/snapshot.db.age" ]; then
                    rm "$WORK/snapshot.db"
                  else
                    [ "$ENCRYPTED" = no ] || fail "the encrypted snapshot is missing"
                    mv "$WORK/snapshot.db" "$WORK/out/snapshot.db"
                  fi
                  rm -f "$WORK/control-plane.tar"
                  (cd "$WORK/out" && sha256sum -- * > "$WORK/sums")
                  mv "$WORK/sums" "$WORK/out/SHA256SUMS"
                  stamp=$(cat "$WORK/stamp")
                  part=$BACKUPS/.incomplete-$stamp
                  final=$BACKUPS/etcd-$stamp
                  if [ -e "$final" ] || [ -e "$part" ]; then fail "$final is there already"; fi
                  trap 'rm -rf "$part"' EXIT
                  cp -R "$WORK/out" "$part" || fail "the backup cannot be written to $BACKUPS"
                  sync
                  # Read back: a disk may take what it does not keep.
                  (cd "$part" && sha256sum -c SHA256SUMS > /dev/null) || fail "the copy in $BACKUPS is not what was copied"
                  # What was before the step back is not pruned, until somebody removes this file.
                  if [ -f "$WORK/before" ]; then touch "$BACKUPS/$(cat "$WORK/before")/keep"; fi
                  mv "$part" "$final"
                  trap - EXIT
                  sync
                  echo "etcd-backup: stored $final"
              env:
                - name: WORK
                  value: /scratch
                - name: BACKUPS
                  value: /backups
                - name: ENCRYPTED
                  value: "no"
              image: docker.io/curlimages/curl:8.14.1
              imagePullPolicy: IfNotPresent
              name: store
              resources:
                limits:
                  memory: 2Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
                - mountPath: /backups
                  name: backups
          nodeSelector:
            node-role.kubernetes.io/control-plane: ""
          restartPolicy: Never
          securityContext:
            runAsGroup: 0
            runAsUser: 0
            seccompProfile:
              type: RuntimeDefault
          tolerations:
            - key: node-role.kubernetes.io/control-plane
              operator: Exists
          volumes:
            - emptyDir:
                sizeLimit: 10Gi
              name: work
            - hostPath:
                path: /var/backups/etcd
                type: DirectoryOrCreate
              name: backups
            - hostPath:
                path: /etc/kubernetes/pki/etcd
                type: Directory
              name: pki
  schedule: 0 */6 * * *
  startingDeadlineSeconds: 1800
  successfulJobsHistoryLimit: 3
  timeZone: Etc/UTC
