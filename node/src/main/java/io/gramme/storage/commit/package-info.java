/** The one writer of the database, and the guard of its free space. */
package io.gramme.storage.commit;
