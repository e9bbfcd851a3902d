export { checkedLongYaml } from './text/checked-yaml.ts';
