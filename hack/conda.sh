#!/usr/bin/env bash
# Installs programs that tests run from conda-forge into bin/NAME. A machine without micromamba or network is not an
# error: the tests that need them say so.
set -euo pipefail

case ${1-} in
s3) packages=(seaweedfs=4.18 age) programs=(weed age-keygen) ;;
minio) packages=(minio-server=2025.01.20.14.49.07) programs=(minio) ;;
oc) packages=(openshift-cli=4.20.2) programs=(oc) ;;
*)
	echo "usage: $0 s3|minio|oc" >&2
	exit 2
	;;
esac
prefix=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)/bin/$1
[[ -x $prefix/bin/${programs[0]} && -x $prefix/bin/${programs[-1]} ]] && exit
if ! command -v micromamba >/dev/null; then
	echo "not installed: ${packages[*]}, because micromamba is not there" >&2
	exit
fi
echo "installing ${packages[*]} into bin/$1"
if ! micromamba create --yes --quiet --prefix "$prefix" --channel conda-forge "${packages[@]}"; then
	rm -rf "$prefix"
	echo "not installed: ${packages[*]} (see above)" >&2
fi
