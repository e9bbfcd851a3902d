// How changesets writes a changelog: each note as it was written, without commits.

export async function getReleaseLine({ summary }) {
  return `${summary}\n`;
}

export async function getDependencyReleaseLine(_changesets, dependencies) {
  const names = dependencies.map(({ name }) => `\`${name}\``).sort();
  return names.length === 0 ? '' : `Uses the new ${new Intl.ListFormat('en').format(names)}.`;
}
