// The store, with the objects that users and controllers have put there, each below its owner.
/** @import {TreeRow} from '../model/layout.js' */
/** @import {Card} from '../model/types.js' */
/** @import {Moment} from './moment.js' */
import {treeOf} from '../model/layout.js';
import {cellOf, shortName} from '../model/picture.js';
import {storedPhase} from '../model/pod_life.js';
import {revisionOf} from '../model/revisions.js';
import {counted, shortened} from '../model/words.js';
import {partTitle} from './control_plane.js';
import {fittingName, h, selects} from './elements.js';
import {phaseSign, revisionBadge} from './pod_tile.js';

/** @param {Card} card */
function summaryOf(card) {
  if (card.deleting) return 'Terminating';
  if (card.service) return (card.endpoints ?? []).filter((endpoint) => endpoint.ready).length + ' ready';
  if (cellOf(card, 'DESIRED')) return cellOf(card, 'READY') + '/' + cellOf(card, 'DESIRED');
  return ['READY', 'STATUS', 'TYPE'].map((column) => cellOf(card, column)).find(Boolean) ?? '';
}

/**
 * @param {Moment} moment
 * @param {TreeRow} row
 */
function storeRow(moment, {depth, entry, more}) {
  const indent = Math.min(depth, 3);
  if (!entry) return h('li.s-faint.s-row', {'--depth': indent}, `and ${more?.toLocaleString('en')} more`);
  const {key, card} = entry;
  const name = fittingName(shortName(key));
  const {followed} = moment.player.choice;
  const attributes = {...selects(key), 'data-active': key === moment.about, 'title': `${card.kind} ${shortName(key)}`};
  const isAside = Boolean(card.phase) && followed !== '' && key !== followed;
  const isUnder = Boolean(card.phase) && depth > 0;
  return h(
    'li.s-row',
    {'data-key': key, '--depth': indent, 'data-aside': isAside},
    h(
      'button.s-object',
      attributes,
      !isUnder &&
        h(
          'span.s-kind',
          null,
          h('span', null, shortened(card.kind, 32)),
          !card.phase && revisionBadge(revisionOf(moment.revisions, card)),
          h('span', null, shortened(card.phase ? cellOf(card, 'STATUS') : summaryOf(card), 18)),
        ),
      h(
        'span.s-object-name',
        null,
        card.phase && phaseSign(storedPhase(card)),
        name,
        card.phase && !isUnder && h('span.s-faint', null, card.node ? 'on ' + shortened(card.node, 14) : 'no node'),
      ),
    ),
  );
}

/** @param {Moment} moment */
export function store(moment) {
  const {layout, source} = moment;
  const isEtcd = source.store.includes('etcd');
  return h(
    'section.s-store',
    {'data-active': moment.route.storeWay === 'to'},
    partTitle(moment, 'etcd', 'Store'),
    h('p.s-faint', null, isEtcd ? source.store : `${source.store} instead of etcd`),
    h(
      'ul.s-tree',
      null,
      treeOf(layout.objects, moment.about).map((row) => storeRow(moment, row)),
    ),
    h('p.s-faint', null, `${counted(layout.nodes.length, 'node')}, ${counted(layout.ownObjects, 'system object')}`),
  );
}
