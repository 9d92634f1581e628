/**
 * Shows a text with its placeholders replaced by the run's metrics. Renders nothing if the text has
 * no placeholders.
 */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { fillText } from '../../../lessons';
import type { Seen } from './useAhead';
import { isPlayed } from './useAhead';

interface Props {
  readonly text: string;
  readonly seen: Seen | null;
}

export function Filled({ text, seen }: Props): ReactNode {
  const { t } = useTranslation();
  if (!isPlayed(seen) || !text.includes('{{')) return null;
  const filled = fillText(text, seen.run, seen.from, seen.until ?? seen.run.frontier);
  return (
    <p className="writing__said">
      {t('writing.reads')} <bdi>{filled}</bdi>
    </p>
  );
}
