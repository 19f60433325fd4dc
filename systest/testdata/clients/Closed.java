import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.dgraph.DgraphClient;
import io.dgraph.DgraphGrpc;
import io.dgraph.DgraphProto.Mutation;
import io.dgraph.DgraphProto.Operation;
import io.dgraph.Transaction;
import io.dgraph.TxnConflictException;
import io.grpc.Grpc;
import io.grpc.TlsChannelCredentials;
import java.io.File;

/** Uses a database with TLS and access control, whose tokens are valid for a minute. Argument: host:port. */
public class Closed {
  static void set(Transaction txn, String json) {
    txn.mutate(Mutation.newBuilder().setSetJson(ByteString.copyFromUtf8(json)).build());
  }

  static int increment(Transaction txn) {
    String json = txn.query("{ q(func: has(java)) { uid java } }").getJson().toStringUtf8();
    JsonObject counter = JsonParser.parseString(json).getAsJsonObject().getAsJsonArray("q").get(0).getAsJsonObject();
    int next = counter.get("java").getAsInt() + 1;
    counter.addProperty("java", next);
    set(txn, counter.toString());
    return next;
  }

  public static void main(String[] args) throws Exception {
    var tls = TlsChannelCredentials.newBuilder().trustManager(new File("certs/ca.crt")).build();
    var client = new DgraphClient(DgraphGrpc.newStub(Grpc.newChannelBuilder(args[0], tls).build()));
    try {
      client.login("groot", "guess");
      throw new AssertionError("a wrong password was accepted");
    } catch (RuntimeException e) {
      if (!e.toString().contains("invalid username or password")) throw e;
    }
    client.login("groot", "password");
    client.alter(Operation.newBuilder().setSchema("java: int .").build());
    Transaction create = client.newTransaction();
    set(create, "{\"java\": 0}");
    create.commit();

    Transaction first = client.newTransaction(), second = client.newTransaction();
    increment(first);
    increment(second);
    first.commit();
    try {
      second.commit();
    } catch (TxnConflictException e) {
      System.out.println("aborted");
    }

    Thread.sleep(61_000); // the client must get a new token
    Transaction again = client.newTransaction();
    System.out.println(increment(again));
    again.commit();
    client.shutdown();
  }
}
