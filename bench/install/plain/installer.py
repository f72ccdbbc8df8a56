#!/usr/bin/env python3
"""Turns the Ignition config that kvorum writes for a host into the install script for a stock Debian.

usage: installer.py HOST.ign | ssh HOST sudo bash -s
"""
import base64, gzip, json, os, sys, urllib.parse

HERE = os.path.dirname(os.path.abspath(__file__))
VERSION = 'v1.34.3'


def content(source: dict) -> bytes:
    head, body = source['source'].split(',', 1)
    data = base64.b64decode(urllib.parse.unquote(body)) if head.endswith(';base64') else urllib.parse.unquote_to_bytes(body)
    return gzip.decompress(data) if source.get('compression') == 'gzip' else data


def script(config: dict) -> str:
    files = [(one['path'], one['mode'], content(one['contents'])) for one in config['storage']['files']]
    units = config['systemd']['units']
    for unit in units:
        path = '/etc/systemd/system/' + unit['name']
        files += [(path, 0o644, unit['contents'].encode())] if 'contents' in unit else []
        files += [(f'{path}.d/{one["name"]}', 0o644, one['contents'].encode()) for one in unit.get('dropins', [])]
    enabled = [unit['name'] for unit in units if unit.get('enabled')]
    packages = [name for name in ('haproxy', 'keepalived') if name + '.service' in enabled]
    lines = [f'kubernetes={VERSION}', f'balancer="{" ".join(packages)}"', f'units="{" ".join(enabled)}"', 'write_files() {']
    lines += [f'  mkdir -p {one["path"]}' for one in config['storage'].get('directories', [])]
    for path, mode, data in files:
        call = 'put_hosts' if path == '/etc/hosts' else f'put {path} {mode:o}'
        lines.append(f'  {call} < <(echo {base64.b64encode(data).decode()} | base64 -d)')
    with open(HERE + '/install.sh') as file:
        return '\n'.join(lines + ['}', file.read()])


with open(sys.argv[1]) as given:
    print(script(json.load(given)))
