// kube-vip lists its BGP peers as ADDRESS:AS:PASSWORD:MULTIHOP, with commas between them.
import type { TextSpan } from './assigned-value';
import { isStandIn } from './public-values';

const LIST_NAME = /bgp[_-]?peers/i;
const PEER = /(?:\d\.\d{1,3}|[\]}]):(?:\d{1,10}|\$\{\w{1,99}\}):(\{\{[^{}\n]{1,200}\}\}|[^\s:,"']+)/dg;

/** The passwords of the peers in a string, if the string or its key names such a list. */
export function bgpPasswords(text: string, key = ''): readonly TextSpan[] {
  if (!LIST_NAME.test(key) && !LIST_NAME.test(text)) return [];
  return [...text.matchAll(PEER)].flatMap(({ 1: password = '', indices }) => {
    const [start, end] = indices![1]!;
    return isStandIn(password) || password === '<secret' ? [] : [{ start, end }];
  });
}
