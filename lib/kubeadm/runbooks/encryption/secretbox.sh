# A Secret names its key, but only decryption shows that a key of that name is the right one. No program on a master can
# decrypt secretbox (XSalsa20) while the API is down, so these functions decrypt the first four bytes. A word is a
# little-endian 32-bit number.

# salsa_rounds WORD...: the state after the 20 rounds of Salsa20, from 8 words of key and 4 words of input.
salsa_rounds() {
  local state=(0x61707865 "${@:1:4}" 0x3320646e "${@:9:4}" 0x79622d32 "${@:5:4}" 0x6b206574) quarter at bits sum
  for _ in {1..10}; do
    for quarter in '0 4 8 12' '5 9 13 1' '10 14 2 6' '15 3 7 11' '0 1 2 3' '5 6 7 4' '10 11 8 9' '15 12 13 14'; do
      read -ra at <<< "$quarter"
      for bits in 7 9 13 18; do
        sum=$(((state[at[0]] + state[at[3]]) & 0xffffffff))
        state[at[1]]=$(((state[at[1]] ^ (sum * 2 ** bits | sum >> (32 - bits))) & 0xffffffff))
        at=("${at[@]:1}" "${at[0]}")
      done
    done
  done
  echo "${state[*]}"
}

# decrypts KEY SAMPLE: whether a key in base64 fits a Secret. The sample has 6 words of nonce, 4 of tag, and 1 of data.
decrypts() {
  local secret=$1 sample words state
  read -ra sample <<< "$2"
  read -ra words <<< "$(printf %s "$secret" | base64 -d | od -An -v -tu4 | tr '\n' ' ')"
  if [ "${#words[@]} ${#sample[@]}" != '8 11' ]; then return 1; fi
  read -ra state <<< "$(salsa_rounds "${words[@]}" "${sample[@]:0:4}")"
  read -ra state <<< "$(salsa_rounds "${state[0]}" "${state[5]}" "${state[10]}" "${state[15]}" "${state[@]:6:4}" "${sample[@]:4:2}" 0 0)"
  # The tag uses up 8 words of the stream. An object begins with k8s\0 in protobuf, {"ki in JSON, and apiV in YAML.
  case $(printf %08x $((state[8] ^ sample[10]))) in 0073386b | 696b227b | 56697061) ;; *) return 1 ;; esac
}
