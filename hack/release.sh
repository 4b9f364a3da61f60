#!/usr/bin/env bash
# Releases HEAD as the version in its argument: checks it against the last release, writes dist/, records what it offers in a
# commit, and tags that. It pushes nothing, and leaves no commit or tag if a step fails. Run it as `make release VERSION=...`.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
GO=${GO:-go}
version=${1:-}

refuse() {
	echo "nothing was released: $*" >&2
	exit 2
}
[[ $version =~ ^v[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z]+(\.[0-9A-Za-z]+)*)?$ ]] ||
	refuse "name a semantic version, as in \`make release VERSION=v1.2.3\`"
[[ -z $(git status --porcelain) ]] || refuse "commit or remove the changes that \`git status\` shows"
[[ -z $(git tag --list "$version") ]] || refuse "the tag $version exists; choose a new version"
git var GIT_COMMITTER_IDENT >/dev/null 2>&1 || refuse "set user.name and user.email with \`git config\`"
notes=$(awk '/^## / { inside = $0 == "## Unreleased"; next } inside' CHANGELOG.md)
[[ $notes == *[![:space:]]* ]] || refuse "write the release notes below \"## Unreleased\" in CHANGELOG.md"

hack/verify.sh released links
make build dist VERSION="$version"
make -C lab command

last=$(<hack/released/commit.txt)
commit=$(git rev-parse --short=8 HEAD)
start=$(git rev-parse HEAD)
# The work tree was clean, so this only takes back what follows.
trap 'git reset --quiet --hard "$start"; echo "nothing was released" >&2' EXIT
binaries=(bin/etcdlab)
for main in cmd/*/main.go; do
	binaries+=("bin/$(basename "$(dirname "$main")")")
done
"$GO" run ./hack/released --add "${binaries[@]}"
"$GO" test -vet=off ./test/docs -run TestReleasedLinksResolve -record
echo "$commit" >hack/released/commit.txt
# The quotes keep a commit of only digits from being read as a number.
sed -i -E "s/^release: .*/release: \"$commit\"/; s/$last/$commit/g" lab/internal/scenarios/scenario/builtin/release-to-release.yaml
sed -i "s/^## Unreleased\$/&\n\n## $version/" CHANGELOG.md
git commit --quiet --all --message "Release $version" --message "Record the commands, flags, Go names and links of $commit as released."
git tag --annotate --cleanup=whitespace --message "$version" --message "$notes" "$version"
trap - EXIT

echo "released $version. To publish it, run \`git push --follow-tags\`, and upload the files in dist/"
