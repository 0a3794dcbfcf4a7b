/** What the commands of the measuring program share: their nodes, and how they refuse a run. */
package io.gramme.bench.options;
