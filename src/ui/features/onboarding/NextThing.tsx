/**
 * Suggests one next step: the remedy if the run is stuck, otherwise the current onboarding prompt.
 * Its space is always reserved, so that the layout does not shift.
 */
import { ArrowRight, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import type { WorldView } from '../../../engine/protocol';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { beatsOf } from '../../../narration/beats';
import type { DeadEnd } from '../../../narration/deadEnd';
import { networkRulesNow } from '../../../scene/networkRules';
import type { RunView } from '../../../session/types';
import { finishInvitation, guideStore } from '../../state/stores/guideStore';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/app';
import { useApp, useTick } from '../../state/context/app';
import { intervention } from '../../state/player/interventions';
import { hasPlace } from '../../state/stores/lessonStore';
import { placeStore, unfinished } from '../../state/stores/places';
import type { Invitation, InvitationId } from './invitations';
import { doneSoFar, invitationNow } from './invitations';
import { learn } from '../lesson/learning';
import { Press } from '../../components/Press';

export function NextThing({ end }: { readonly end: DeadEnd | null }): ReactNode {
  const app = useApp();
  const { session, stores } = app;
  const { t } = useTranslation();
  const tick = useTick();
  const inLesson = useStore(stores.lesson, hasPlace);
  const left = useStore(placeStore, ({ places }) => unfinished(places));
  const done = useStore(guideStore, (state) => state.done) as readonly InvitationId[];
  useEffect(() => {
    const now = doneSoFar(done, session);
    if (now !== done) guideStore.setState({ done: now });
  }, [done, session, tick]);

  if (inLesson) return <div className="next" />;
  if (end !== null) {
    const words = t(`way.${end.wayOn}`, { node: end.node ?? '' });
    return (
      <div className="next">
        <Press
          className="button--strong"
          label={words}
          icon={ArrowRight}
          iconSize={18}
          onPress={() => takeWay(app, end)}
        >
          {words}
        </Press>
      </div>
    );
  }
  const invitation = invitationNow(done, session);
  if (invitation === null) return <div className="next" />;
  // With two leaders "the leader" is ambiguous, so name the node.
  const named = invitation.id === 'crash' && believers(session.world) > 1;
  const { first } = invitation;
  const words =
    invitation.id === 'lesson' && left !== null
      ? t('invite.lessonOn', { at: left.at + 1, of: left.of })
      : first === undefined
        ? t(`invite.${invitation.id}${named ? 'Named' : ''}`, { node: invitation.node ?? '' })
        : first.do === 'restart'
          ? t('way.restart', { node: first.node })
          : t('button.nextReign');
  return (
    <div className="next">
      <span className="invitation">
        <Press
          className="invitation__go"
          label={words}
          icon={ArrowRight}
          iconSize={18}
          onPress={() => takeUp(app, invitation)}
        >
          {words}
        </Press>
        <Press
          label={t('invite.dismiss')}
          icon={X}
          iconSize={16}
          onPress={() => finishInvitation(invitation.id)}
        />
      </span>
    </div>
  );
}

function takeWay({ controls, session }: App, { wayOn, node }: DeadEnd): void {
  switch (wayOn) {
    case 'restart':
    case 'resume':
    case 'timeout':
      controls.intervene(intervention(wayOn), node ?? null);
      controls.play();
      return;
    case 'freeDisk':
      if (node !== undefined) controls.act({ do: 'set', disk: { node, stuck: false } });
      controls.play();
      return;
    case 'heal':
      controls.act({ do: 'heal' });
      controls.play();
      return;
    case 'unblock':
      controls.act({ do: 'unblock', types: blockedTypes(session) });
      controls.play();
      return;
    case 'unhold':
      controls.unhold();
      controls.play();
      return;
    case 'newSeed':
      controls.newSeed();
      return;
    case 'replay':
      controls.replay();
      return;
  }
}

function blockedTypes(run: RunView): readonly string[] {
  return [...new Set(networkRulesNow(run).blocked.flatMap(({ types }) => types))];
}

/** Counts the candidates that believe they are the leader. */
function believers(world: WorldView): number {
  return world.candidates.filter((id) => world.node(id).belief.leader === id).length;
}

/** Performs the action that an onboarding prompt suggests. */
function takeUp(app: App, { id, node, first }: Invitation): void {
  const { controls, session, stores } = app;
  if (id === 'lesson') {
    // This prompt stays until the lesson is finished.
    learn(app);
    return;
  }
  if (first?.do === 'goOn') {
    controls.nextReign();
    return;
  }
  if (first !== undefined) {
    controls.intervene(intervention('restart'), first.node);
    controls.play();
    return;
  }
  finishInvitation(id);
  switch (id) {
    case 'crash':
      controls.intervene(intervention('crash'), null);
      controls.play();
      return;
    case 'why': {
      const { event } = session.playhead;
      const won = beatsOf(session).all.findLast(
        (beat) => beat.kind === 'ballotDecided' && beat.node === node && beat.until <= event,
      );
      const seated = session.reigns.findLast((reign) => reign.leader === node);
      const at = won?.until ?? (seated === undefined ? null : seated.fromEvent + 1);
      if (at !== null) controls.seekEvent(at);
      stores.view.setState({ panel: 'why' });
      return;
    }
    case 'cut':
      controls.intervene(intervention('cutOff'), node);
      controls.play();
      return;
    case 'share':
      pageStore.setState({ dialog: 'share' });
      return;
  }
}
