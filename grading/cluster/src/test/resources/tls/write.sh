#!/usr/bin/env bash
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
century=36500

for authority in ca other-ca root; do
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days $century -subj "/CN=$authority" \
    -keyout $authority.key -out $authority.pem
done

# NAME AUTHORITY DAYS EXTENSIONS, and the options of genpkey
certificate() {
  openssl genpkey "${@:5}" -out "$1.key"
  openssl req -new -key "$1.key" -subj "/CN=$1" |
    openssl x509 -req -CA "$2.pem" -CAkey "$2.key" -days "$3" -extfile <(printf '%b\n' "$4") -out "$1.pem"
}
ec=(-algorithm EC -pkeyopt ec_paramgen_curve:P-256)
loopback=subjectAltName=IP:127.0.0.1
certificate member ca $century $loopback "${ec[@]}"
certificate expired ca -1 $loopback "${ec[@]}"
certificate foreign other-ca $century $loopback "${ec[@]}"
certificate elsewhere ca $century subjectAltName=IP:127.0.0.2 "${ec[@]}"
certificate server-only ca $century "$loopback\nextendedKeyUsage=serverAuth" "${ec[@]}"
certificate rsa ca $century $loopback -algorithm RSA
certificate ed25519 ca $century $loopback -algorithm ED25519
certificate upper root $century basicConstraints=CA:TRUE -algorithm RSA
certificate lower upper $century basicConstraints=CA:TRUE "${ec[@]}"
certificate leaf lower $century $loopback "${ec[@]}"

openssl pkey -traditional -in member.key -out member-traditional.key
openssl pkey -traditional -in rsa.key -out rsa-traditional.key
openssl pkey -aes128 -passout pass:test -in member.key -out member-encrypted.key
rm ca.key other-ca.key other-ca.pem root.key upper.key lower.key
