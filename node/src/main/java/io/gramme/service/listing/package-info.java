/** Lists of keys and buckets, from replicas that cover the ring. */
package io.gramme.service.listing;
