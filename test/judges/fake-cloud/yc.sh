#!/usr/bin/env bash
# A stand-in for Yandex Cloud's CLI. It has only the commands that the manual and kvorum's messages name.
set -euo pipefail

id='(--id )?([a-z0-9]{20})'

# call KIND/VERB REQUEST
call() {
  local answer
  if ! answer=$(curl --silent --show-error --fail-with-body --data "$2" "$FAKE_CLOUD_CONSOLE/call/$1" 2>&1); then
    echo "ERROR: $answer" >&2
    exit 1
  fi
  echo "id: $answer"
}

if [ "$*" = 'iam create-token' ]; then
  echo t1.dummy.dummy
elif [ "$*" = 'config get folder-id' ]; then
  echo "$FAKE_CLOUD_FOLDER_ID"
elif [[ $* =~ ^compute\ instance\ (start|stop|delete)\ $id$ ]]; then
  call "Instance/${BASH_REMATCH[1]^}" "{\"instanceId\": \"${BASH_REMATCH[3]}\"}"
elif [[ $* =~ ^compute\ disk\ update\ $id\ --size\ ([1-9][0-9]*)$ ]]; then
  call Disk/Update "{\"diskId\": \"${BASH_REMATCH[2]}\", \"updateMask\": \"size\", \"size\": \"$((BASH_REMATCH[3] << 30))\"}"
else
  echo "ERROR: the stand-in for yc has no command: $*" >&2
  exit 2
fi
