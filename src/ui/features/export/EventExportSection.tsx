/** Exports the events in a time range as text, with a button for each format. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { EventLogFormat, ExportTimeRange } from '../../../export/eventLogExport';
import { EVENT_FORMAT_EXTENSIONS, formatEventLog } from '../../../export/eventLogExport';
import { MERMAID_MAX_CHARACTERS } from '../../../export/mermaidSequenceDiagram';
import { showNotice } from '../../state/stores/noticeStore';
import { useApp } from '../../state/context/appContext';
import { downloadText } from '../../lib/download';
import { formatNumber } from '../../../i18n/formatNumber';
import { getRunFileName } from '../../state/persistence/openAndSaveRuns';
import { withRunComputedTo } from './withRunComputedTo';
import { Checkbox } from '../../components/forms/Checkbox';
import { ExportButton } from '../notices/ExportButton';

export function EventExportSection({ range }: { readonly range: ExportTimeRange }): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const [includeAll, setIncludeAll] = useState(false);
  const save = (format: EventLogFormat): void => {
    const lines = withRunComputedTo(session, range.toUs, () =>
      formatEventLog(session, { format, range, all: includeAll }),
    );
    const text = `${lines.join('\n')}\n`;
    if (format === 'mermaid' && text.length > MERMAID_MAX_CHARACTERS) {
      const values = { most: formatNumber(MERMAID_MAX_CHARACTERS, 0, i18n.language) };
      showNotice({ key: 'export.longDiagram', values, tone: 'info', way: null });
    }
    downloadText(
      `${getRunFileName(session)}.${EVENT_FORMAT_EXTENSIONS[format]}`,
      text,
      'text/plain',
    );
  };
  return (
    <>
      <div className="row">
        {(Object.keys(EVENT_FORMAT_EXTENSIONS) as readonly EventLogFormat[]).map((format) => (
          <ExportButton
            key={format}

            tip={t(`export.${format}Tip`)}

            label={t(`export.${format}`)}
            save={() => save(format)}
          />
        ))}
      </div>
      <Checkbox label={t('export.all')} checked={includeAll} onChange={setIncludeAll} />
    </>
  );
}
