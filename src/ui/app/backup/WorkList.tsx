/** What both dialogs show of a backup: its work by kind, and whose data it holds. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Checkbox } from '../../components/forms/Checkbox';
import type { WorkKind } from '../../lib/backupRule';
import type { Items } from './backupFile';
import { findDeclaration } from './declarations';
import { nameItem } from './planRestore';

const KINDS = ['scenarios', 'lessons', 'homework', 'programs', 'grading', 'progress'] as const;
const PERSONAL_KINDS = ['homework', 'grading'] as const;
const MAX_NAMES_SHOWN = 8;

export const getKind = (key: string): WorkKind | 'other' =>
  findDeclaration(key)?.backup.kind ?? 'other';

export const omitKinds = (items: Items, omitted: readonly string[]): Items =>
  new Map([...items].filter(([key]) => !omitted.includes(getKind(key))));

/** One line for each kind of work among `keys`. */
export function WorkList(props: {
  readonly items: Items;
  readonly keys?: readonly string[];
}): ReactNode {
  const { t } = useTranslation();
  const { items, keys = [...items.keys()] } = props;
  const lines = [...KINDS, 'other' as const].map((kind) => {
    const found = keys.filter((key) => getKind(key) === kind);
    if (found.length === 0) return null;
    const named = found.map((key) => (kind === 'other' ? key : nameItem(key, items)));
    const names = [...new Set(named)].filter(Boolean);
    const count = names.length - MAX_NAMES_SHOWN;
    const shown = [
      ...names.slice(0, MAX_NAMES_SHOWN),
      ...(count > 0 ? [t('backup.more', { count })] : []),
    ];
    return (
      <li key={kind}>
        <b>{t(`backup.kind.${kind}`)}</b>
        {shown.length > 0 && `: ${shown.join(' · ')}`}
      </li>
    );
  });
  return <ul className="bullets">{lines}</ul>;
}

/** Says whose data `items` holds, and lets the user leave out each kind of it. */
export function StudentDataChoice(props: {
  readonly items: Items;
  readonly omitted: readonly string[];
  readonly onChange: (omitted: readonly string[]) => void;
}): ReactNode {
  const { t } = useTranslation();
  const { items, omitted, onChange } = props;
  const kinds = PERSONAL_KINDS.filter((kind) => [...items.keys()].map(getKind).includes(kind));
  if (kinds.length === 0) return null;
  const included = kinds.filter((kind) => !omitted.includes(kind));
  return (
    <div className="stack stack--tight">
      {kinds.map((kind) => (
        <Checkbox
          key={kind}
          label={t(`backup.include.${kind}`)}
          checked={!omitted.includes(kind)}
          onChange={(isOn) =>
            onChange(isOn ? omitted.filter((one) => one !== kind) : [...omitted, kind])
          }
        />
      ))}
      <p className="callout" role="status">
        {included.map((kind) => `${t(`backup.holds.${kind}`)} `)}
        {t(included.length > 0 ? 'backup.keepPrivate' : 'backup.holdsNone')}
      </p>
    </div>
  );
}
