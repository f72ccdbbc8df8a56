// fails
import { DeckhouseRelease } from 'kvorum/deckhouse';

DeckhouseRelease.of('1.60');
