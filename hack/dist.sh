#!/usr/bin/env bash
# Builds the plugin oc-etcd for each of PLATFORMS, and writes archives, SHA256SUMS and a krew manifest to dist/.
# `make dist` sets the variables.
set -euo pipefail
cd "$(dirname "$0")/.."

if [[ ! $VERSION =~ ^[0-9A-Za-z._+-]+$ ]]; then
	echo "VERSION is part of file names, so it may only contain letters, digits and . _ + -: $VERSION" >&2
	exit 2
fi
if [[ -n $DIST_URL && ! $DIST_URL =~ ^https?://[^[:space:]\"\\]+$ ]]; then
	echo "DIST_URL must be the http or https URL of the directory that will hold the archives: $DIST_URL" >&2
	exit 2
fi
read -ra targets <<<"$PLATFORMS"
for platform in "${targets[@]:-}"; do
	if ! "$GO" tool dist list | grep -xF -- "$platform" >/dev/null; then
		echo "PLATFORMS must list pairs of \`go tool dist list\`, such as linux/amd64: '$platform'" >&2
		exit 2
	fi
done

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/dist"
cp LICENSE "$work"

# krew accepts only a semantic version with a leading v; an untagged commit has none.
krew_version=v${VERSION#v}
[[ $krew_version =~ ^v[0-9]+\.[0-9]+\.[0-9]+([+-]|$) ]] || krew_version=v0.0.0-g${VERSION//[._+]/-}
cat >"$work/dist/etcd.yaml" <<END
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: etcd
spec:
  version: "$krew_version"
  shortDescription: Diagnose and operate the etcd of an OpenShift cluster
  description: |
    Judges the health of etcd in a running OpenShift cluster or in a must-gather,
    and says what to do about each finding.
  platforms:
END

for platform in "${targets[@]}"; do
	os=${platform%/*} arch=${platform#*/} binary=oc-etcd
	[[ $os != windows ]] || binary+=.exe
	archive=oc-etcd_${VERSION}_${os}_$arch.tar.gz
	echo "building $archive"
	CGO_ENABLED=0 GOOS=$os GOARCH=$arch "$GO" build -ldflags "-s -w -X $VERSION_VARIABLE=$VERSION" -o "$work/$binary" ./cmd/oc-etcd
	# Fixed owners, modes and times give the same archive for the same commit.
	tar -C "$work" --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX --mtime=2000-01-01Z -c "$binary" LICENSE |
		gzip -n >"$work/dist/$archive"
	sum=$(cd "$work/dist" && sha256sum "$archive" | tee -a SHA256SUMS)
	cat >>"$work/dist/etcd.yaml" <<END
  - selector:
      matchLabels: {os: $os, arch: $arch}
    uri: "${DIST_URL:+${DIST_URL%/}/}$archive"
    sha256: "${sum%% *}"
    bin: $binary
END
done

rm -rf dist
mv "$work/dist" dist
[[ -n $DIST_URL ]] || echo "DIST_URL is not set, so dist/etcd.yaml only works with \`oc krew install --manifest FILE --archive FILE\`"
