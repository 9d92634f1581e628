/** A message's menu, opened from its arrow or its name. */
import type { ReactNode } from 'react';
import { Dialog, Heading, Popover } from 'react-aria-components';
import { useTranslation } from 'react-i18next';
import { getSentMessageAppearance } from '../../../drawing/messages/messageAppearance';
import { formatMessageField } from '../../../lib/programs/programValues';
import { formatMessageName } from '../../../narration/formatMessageName';
import { getZoomCorrectedBoundingRect } from '../../lib/cssZoom';
import { useApp } from '../../state/context/appContext';
import { MessageActions } from '../actions/MessageActions';

export interface OpenMessage {
  readonly sent: number;
  readonly anchor: Element;
}

export function MessageMenu(props: OpenMessage & { readonly onClose: () => void }): ReactNode {
  const { sent, anchor, onClose } = props;
  const { t } = useTranslation();
  const { session } = useApp();
  const { from, to } = session.trace.sent(sent);
  const fields = Object.entries(session.message(sent)).filter(([name]) => name !== 'type');
  return (
    <Popover
      isOpen
      className="floating steps-message"
      triggerRef={{ current: anchor }}
      getTargetRect={getZoomCorrectedBoundingRect}
      onOpenChange={onClose}
    >
      <Dialog className="stack">
        <Heading slot="title">
          <b>{formatMessageName(getSentMessageAppearance(session, sent))}</b>{' '}
          {t('steps.message', { from, to })}
        </Heading>
        {fields.length > 0 && (
          <dl>
            {fields.map(([name, value]) => (
              <div key={name}>
                <dt className="muted">{name}</dt>
                <dd>
                  {formatMessageField(
                    value ?? t('stage.card.none'),
                    session.algorithm.programLanguage,
                  )}
                </dd>
              </div>
            ))}
          </dl>
        )}
        <MessageActions sent={sent} canRewind onAct={onClose} />
      </Dialog>
    </Popover>
  );
}
