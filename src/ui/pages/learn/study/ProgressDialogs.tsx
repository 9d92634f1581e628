/** The two ends of the progress link: the dialog that shows it, and the one that asks before merging it. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../../components/Button';
import { LinkField } from '../../../features/share/LinkField';
import { LinkReach } from '../../../features/share/LinkReach';
import { QrCode } from '../../../features/share/QrCodeSection';
import { useShareUrl } from '../../../lib/shareUrl';
import {
  countNewProgress,
  decodeProgressLink,
  encodeProgressLink,
  mergeProgress,
} from '../../../state/review/progressLink';
import { pageStore } from '../../../state/stores/globalUiStore';
import { showNotice } from '../../../state/stores/noticeStore';
import { progressLinkStore } from './useProgressLink';
import './study.css';

export function TransferDialog(): ReactNode {
  const { t } = useTranslation();
  const [fragment] = useState(encodeProgressLink);
  const url = useShareUrl(fragment);
  return (
    <div className="row row--loose share transfer">
      <div className="stack stack--loose">
        <p className="dialog__intro">{t('transfer.intro')}</p>
        <p className="strong">{t('transfer.copy')}</p>
        <LinkField address={url} />
        <LinkReach />
      </div>
      <QrCode url={url} tooLong={t('transfer.tooLong')} />
    </div>
  );
}

const close = (): void => pageStore.setState({ dialog: null });

export function MergeDialog(): ReactNode {
  const { t } = useTranslation();
  const offered = decodeProgressLink(useStore(progressLinkStore));
  const counts = Object.entries(offered ? countNewProgress(offered) : {}).filter(
    ([, count]) => count > 0,
  );
  if (offered === null || counts.length === 0)
    return (
      <div className="stack">
        <p role="alert">{t(offered === null ? 'merge.damaged' : 'merge.nothing')}</p>
        <div className="row">
          <Button variant="primary" onPress={close}>
            {t('merge.ok')}
          </Button>
        </div>
      </div>
    );
  const merge = (): void => {
    mergeProgress(offered);
    close();
    showNotice({ key: 'merge.done', values: {}, tone: 'done', way: null });
  };
  return (
    <div className="stack">
      <p>{t('merge.intro')}</p>
      <ul className="merge-list">
        {counts.map(([kind, count]) => (
          <li key={kind}>{t(`merge.adds.${kind}`, { count })}</li>
        ))}
      </ul>
      <p>{t('merge.rule')}</p>
      <div className="row">
        <Button variant="primary" onPress={merge}>
          {t('merge.confirm')}
        </Button>
        <Button variant="outlined" onPress={close}>
          {t('merge.cancel')}
        </Button>
      </div>
    </div>
  );
}
