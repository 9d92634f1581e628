/** Exports the events in a time range as text, with a button for each format. */
import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Format, Range } from '../../../export/events';
import { FORMATS, eventLines } from '../../../export/events';
import { MERMAID_MAX } from '../../../export/sequence';
import { notify } from '../../state/stores/noticeStore';
import { useApp } from '../../state/context/app';
import { Press } from '../../components/Press';
import { saveText } from '../../lib/saveText';
import { tryExport } from '../../state/actions/tryExport';
import { number } from '../../../i18n/format';
import { fileName } from '../../state/persistence/opening';
import { lookAhead } from './ahead';
import { Check } from '../../components/Check';

export function EventsPart({ range }: { readonly range: Range }): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const [all, setAll] = useState(false);
  const save = (format: Format): void => {
    const lines = lookAhead(session, range.toUs, () => eventLines(session, { format, range, all }));
    const text = `${lines.join('\n')}\n`;
    if (format === 'mermaid' && text.length > MERMAID_MAX) {
      const values = { most: number(MERMAID_MAX, 0, i18n.language) };
      notify({ key: 'export.longDiagram', values, tone: 'info', way: null });
    }
    saveText(`${fileName(session)}.${FORMATS[format]}`, text, 'text/plain');
  };
  return (
    <>
      <div className="export__buttons">
        {(Object.keys(FORMATS) as readonly Format[]).map((format) => (
          <Press
            key={format}
            className="button--outlined"
            label={t(`export.${format}`)}
            tip={t(`export.${format}Tip`)}
            icon={Download}
            iconSize={18}
            onPress={() => void tryExport(() => save(format))}
          >
            {t(`export.${format}`)}
          </Press>
        ))}
      </div>
      <Check label={t('export.all')} isOn={all} onTurn={setAll} />
    </>
  );
}
