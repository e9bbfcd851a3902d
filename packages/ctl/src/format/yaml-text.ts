import { checkedLongYaml } from '@quorate/kubernetes-objects/yaml';
import { CtlError, exitCode } from '../ctl-error.ts';
import type { GoJson } from './go-json.ts';

/** Formats a YAML document. It starts with `---`, to separate it from the one before. */
export function yamlText(value: GoJson): string {
  const yaml = checkedLongYaml(value);
  if (yaml === undefined) throw new CtlError(exitCode.error, 'YAML would change this data', 'Use -w json.');
  return `---\n${yaml}`;
}
