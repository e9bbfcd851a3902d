import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { conditions } from './conditions.ts';

const inRepository = (path: string) => fileURLToPath(new URL(`../../../../${path}`, import.meta.url));
const origin = 'Generated from packages/diagnosis/src/conditions. To update it, run `vitest run conditions -u` there.';
const quoted = (text: string) => (text.includes('"') ? `'${text.replaceAll("'", "''")}'` : JSON.stringify(text));

it('the alert rules are those of the conditions', async () => {
  const rules = Object.entries(conditions).flatMap(([condition, { consequence, advice, alerts }]) =>
    (typeof alerts === 'string' ? [] : alerts).map((alert) =>
      [
        `      - alert: ${alert.name}`,
        `        expr: ${quoted(alert.expr)}`,
        ...(alert.for ? [`        for: ${alert.for}`] : []),
        `        labels: { severity: ${alert.severity}, condition: ${condition} }`,
        '        annotations:',
        `          summary: ${quoted(alert.summary)}`,
        `          description: ${quoted(`${consequence} ${advice} \`quoratectl doctor\` has the details.`)}`,
      ].join('\n'),
    ),
  );
  const head = `# Alerts for Quorate. Scrape each cluster in a job or namespace of its own, with quorate or etcd in the job's name.\n# ${origin}`;
  await expect(`${head}\ngroups:\n  - name: quorate\n    rules:\n${rules.join('\n\n')}\n`).toMatchFileSnapshot(
    inRepository('deploy/prometheus/quorate.rules.yml'),
  );
});

it('the manual lists the conditions', async () => {
  const code = (text: string) => text.replaceAll(/(?<= |\()--[a-z-]+(?![^`]*`\.)|member\/[\w/.]*\w/g, '`$&`');
  const rows = Object.entries(conditions).map(([name, { evidence, consequence, advice }]) => {
    return `| \`${name}\` | ${[evidence, consequence, advice].map(code).join(' | ')} |`;
  });
  const page = `# What can go wrong

<!-- ${origin} -->

[\`quoratectl doctor\`](diagnosing.md#checks), the console and [the alerts](operating.md#monitoring) report these. The first column is
the alert's label \`condition\`, and the field of that name in \`doctor -w json\`.

| condition | evidence | consequence | what to do |
| --- | --- | --- | --- |
${rows.join('\n')}
`;
  await expect(page).toMatchFileSnapshot(inRepository('docs/conditions.md'));
});
