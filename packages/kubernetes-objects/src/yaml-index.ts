/** A separate entry point, because it loads the names of all fields and a YAML parser. */

export { checkedLongYaml } from './text/checked-yaml.ts';
export { objectToYaml } from './text/object-to-yaml.ts';
export { ObjectYamlError, yamlToObject } from './text/yaml-to-object.ts';
