import {
  agreementOf,
  type Finding,
  formatBytes,
  leaderOf,
  type MemberView,
  nameOf,
  plural,
  stopAnswersOf,
  wayBackOf,
} from '@quorate/diagnosis';
import { visibleText } from '@quorate/go-text';
import type { GoJson } from '../../format/go-json.ts';
import type { Examination } from './examine.ts';

/** The most severe level among the findings; `ok` if there are only notes. */
export function verdictOf({ findings }: Examination): Exclude<Finding['level'], 'note'> | 'ok' {
  const levels = ['critical', 'warning', 'unchecked'] as const;
  return levels.find((level) => findings.some((finding) => finding.level === level)) ?? 'ok';
}

/** The members, the findings with their commands, and a verdict. */
export function reportText(examination: Examination): string {
  const { view, findings } = examination;
  const members = view?.members ?? [];
  const agreement = view && agreementOf(view);
  const wayBack = view && wayBackOf(view);
  const paragraphs = [
    view ? [stopAnswersOf(view).text] : [],
    [
      ...members.map((member) => `${nameOf(member)}: ${stateOf(member, members)}`),
      ...(agreement ? [agreement.text] : []),
      ...(wayBack ? [wayBack.text] : []),
    ],
    ...findings.map(({ level, text, command, steps }) => [
      `${level.toUpperCase()}: ${text}`,
      ...(command ? [`  ${command}`] : []),
      ...steps.flatMap((step, at) => [
        `  ${steps.length > 1 ? `${at + 1}. ` : ''}${step.text}`,
        ...(step.command ? [`       ${step.command}`] : []),
      ]),
    ]),
    [summaryOf(findings)],
  ];
  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map(shownLine).join(''))
    .join('\n');
}

/** Names can contain line breaks, and must not pose as findings. */
export function shownLine(line: string): string {
  return `${visibleText(line.replaceAll('\n', ' '))}\n`;
}

export function reportJson(examination: Examination): GoJson {
  const agreement = examination.view && agreementOf(examination.view);
  const wayBack = examination.view && wayBackOf(examination.view);
  const answers = examination.view ? stopAnswersOf(examination.view).answers : [];
  return {
    status: verdictOf(examination),
    ...(agreement && { agreedRevision: agreement.revision }),
    ...(wayBack && { clusterVersion: wayBack.clusterVersion }),
    ...(wayBack?.isOpen !== undefined && { wayBackOpen: wayBack.isOpen }),
    findings: examination.findings.map(({ level, condition, text, command, steps }) => ({
      level,
      ...(condition && { condition }),
      text,
      ...(command && { command }),
      ...(steps.length > 0 && { steps: steps.map((step) => ({ ...step })) }),
    })),
    members: answers.map(({ member, canStop, canReturn }) => ({
      id: member.id,
      name: member.name,
      ...(canStop !== undefined && { canStop }),
      ...(canReturn === false && { canReturn }),
      ...(member.status
        ? { role: roleOf(member, examination.view?.members ?? []), version: member.status.version }
        : { error: member.error ?? '' }),
    })),
  };
}

function stateOf(member: MemberView, members: readonly MemberView[]): string {
  const { status, error = '' } = member;
  if (status === undefined) return error;
  const program = status.build === undefined ? `etcd ${status.version}` : `Quorate ${status.build}`;
  return `${roleOf(member, members)}, ${program}, database of ${formatBytes(status.sizeBytes)}`;
}

function roleOf(member: MemberView, members: readonly MemberView[]): string {
  return member === leaderOf(members) ? 'leader' : member.isLearner ? 'learner' : 'follower';
}

function summaryOf(findings: readonly Finding[]): string {
  const problems = findings.filter(({ level }) => level === 'critical' || level === 'warning').length;
  const isComplete = findings.every(({ level }) => level !== 'unchecked');
  if (problems > 0)
    return `Found ${plural(problems, 'problem')}${isComplete ? '' : ', and not every check could run'}.`;
  return isComplete ? 'Found no problems.' : 'Not every check could run.';
}
