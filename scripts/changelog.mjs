// How changesets writes a changelog: each note as it was written, without commits.

export async function getReleaseLine({ summary }) {
  return `${summary}\n\n`;
}

/** The versions of other packages are in `package.json`, and tell a reader nothing. */
export async function getDependencyReleaseLine() {
  return '';
}
